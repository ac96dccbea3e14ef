import type { LoggerService } from "@nestjs/common";
import type { Clock } from "@pulsewire/runtime";
import { ERRORS_ONLY, guardedLogger, type Logger, LogLimiter } from "@pulsewire/runtime";
import type { ErrorReport } from "../kit/error-report.ts";

const BURST = 10;

/** Writes to Nest's log, without credentials and with a limit for each series of lines. */
export class TransportLog {
  /** Writes without a limit. */
  readonly logger: Logger;
  #limiter: LogLimiter | undefined;

  constructor(logger: LoggerService) {
    this.logger = guardedLogger({
      // Nest prints all levels by default, and the client's details would flood its log.
      debug: ERRORS_ONLY.debug,
      info: (text) => logger.log(text),
      warn: (text) => logger.warn(text),
      error: (text) => logger.error(text),
    });
  }

  /** Starts the limits, which need the clock of a client. */
  start(clock: Clock): void {
    this.#limiter ??= new LogLimiter(clock, this.logger);
  }

  write(level: "warn" | "error", series: string, what: string, error?: ErrorReport): void {
    const text = error === undefined ? what : `${what}: ${error.headline}`;
    if (this.#limiter === undefined) this.logger[level](text);
    else this.#limiter.write({ level, series, burst: BURST, variant: error?.summary ?? "", text, error });
  }

  /** Logs the pending counts of omitted lines. */
  flush(): void {
    this.#limiter?.flush();
  }
}
