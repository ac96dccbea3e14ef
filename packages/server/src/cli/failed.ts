import { NetworkError } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { CommanderError } from "commander";
import type { ClusterOptions } from "../cluster/options/cluster-options.ts";
import { SeedError, StorageError } from "../index.ts";

type Print = (text: string) => void;

/** Reports a failed start as `failed` does. Says what to do if the cause is a port, the data folder or the number of bookies. */
export function failedToStart(
  error: unknown,
  options: ClusterOptions = {},
  bookiesFlag = "--bookies",
  print: Print = console.error,
): number {
  const shortage = shortageOfBookies(error, bookiesFlag);
  if (shortage !== undefined) return failed(new UsageError(shortage), print);
  const advice = adviceFor(error, options);
  if (advice === undefined) return failed(error, print);
  print(`${(error as NetworkError | StorageError).detail}; ${advice}`);
  return 1;
}

/** Returns a message with the flag to change, if the data or the settings need more bookies. */
function shortageOfBookies(error: unknown, flag: string): string | undefined {
  if (error instanceof StorageError && error.detail.includes("Set the number of bookies")) {
    return error.detail.replace("the number of bookies", flag);
  }
  const tooLarge = /^settings\.(\w+EnsembleSize) must be an integer from 1 to (\d+), not (\d+)$/;
  const [, name, bookies, size] = (error instanceof TypeError && tooLarge.exec(error.message)) || [];
  return name && `${name}=${size} needs ${size} bookies, not ${bookies}. Lower the setting, or raise ${flag}`;
}

function adviceFor(
  error: unknown,
  { port, httpPort, tlsPort, httpsPort, controlPort, dataDir }: ClusterOptions,
): string | undefined {
  if (error instanceof StorageError && dataDir !== undefined && !error.detail.startsWith("the journal directory")) {
    if (error.code === "InUse") return "stop it, or choose another folder with --data-dir";
    if (/ENOTDIR|EEXIST/.test(error.detail)) return "--data-dir needs a folder, not a file";
    // An error that names the owner already says what to do.
    if (/EACCES: .* belongs to /.test(error.detail)) return undefined;
    const isReadOnly = /EACCES|EPERM|EROFS|Permission denied|Read-only file system/i.test(error.detail);
    return isReadOnly ? `make ${dataDir} writable for this user, or choose another folder with --data-dir` : undefined;
  }
  if (!(error instanceof NetworkError) || (error.code !== "AddressInUse" && error.code !== "ListenFailed"))
    return undefined;
  const failedPort = /port (\d+)/.exec(error.detail)?.[1];
  if (failedPort === undefined) return "choose an address of this machine with --host";
  const flags = {
    "--port": port,
    "--http-port": httpPort,
    "--tls-port": tlsPort,
    "--https-port": httpsPort,
    "--control-port": controlPort,
  };
  const flag = Object.entries(flags).find(([, value]) => value === Number(failedPort))?.[0];
  const other = `choose another port${flag === undefined ? "" : ` with ${flag} (0 picks a free one)`}`;
  return error.code === "AddressInUse" ? `stop the program that uses it, or ${other}` : other;
}

/**
 * Prints an expected error in one line and returns the exit code. Throws an unexpected error again, so that Node prints
 * its stack.
 */
export function failed(error: unknown, print: Print): number {
  if (error instanceof CommanderError) return error.exitCode;
  if (error instanceof NetworkError || error instanceof StorageError || error instanceof SeedError) {
    print(error instanceof SeedError ? printable(error.detail) : error.detail);
  } else if (error instanceof UsageError || error instanceof TypeError) print(error.message);
  else throw error;
  return 1;
}
