export { withNamedSchema } from "@pulsewire/client/letters/letter-schemas";
