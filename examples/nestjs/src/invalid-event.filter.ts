import { BadRequestException, Catch, type ExceptionFilter } from "@nestjs/common";
import { FinalError } from "@pulsewire/client";

@Catch(BadRequestException)
export class InvalidEventFilter implements ExceptionFilter {
  catch(error: BadRequestException): never {
    throw new FinalError(JSON.stringify(error.getResponse()), { cause: error });
  }
}
