import { NestFactory } from "@nestjs/core";
import type { AsyncMicroserviceOptions } from "@nestjs/microservices";
import { ServerPulsar } from "@pulsewire/client/nestjs";
import { AppModule } from "./app.module";

async function bootstrap(): Promise<void> {
  const app = await NestFactory.createMicroservice<AsyncMicroserviceOptions>(AppModule, {
    inject: [ServerPulsar],
    useFactory: (strategy: ServerPulsar) => ({ strategy }),
  });
  app.enableShutdownHooks();
  await app.listen();
}
void bootstrap();
