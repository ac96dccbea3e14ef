import { NestFactory } from "@nestjs/core";
import { AppModule, strategy } from "./app.module";

async function bootstrap(): Promise<void> {
  const app = await NestFactory.createMicroservice(AppModule, { strategy });
  app.enableShutdownHooks();
  await app.listen();
}
void bootstrap();
