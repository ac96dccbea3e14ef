import { contentAt, elementsIn } from "./der.ts";

const SEQUENCE = 0x30;
const OID = 0x06;
const VERSION = 0xa0;
/** 2.5.4.3 */
const COMMON_NAME = "550403";
/** UTF8String, PrintableString, T61String and IA5String. */
const TEXTS = [0x0c, 0x13, 0x14, 0x16];

/**
 * Returns the common name (CN) of the subject of an X.509 certificate in DER form, or undefined if it has none. Throws
 * an `Error` for other bytes.
 */
export function commonNameOf(certificate: Uint8Array): string | undefined {
  const signed = elementsIn(contentAt(elementsIn(certificate), 0, SEQUENCE));
  const fields = elementsIn(contentAt(signed, 0, SEQUENCE));
  // The version is optional. Serial number, algorithm, issuer and validity come before the subject.
  const subject = elementsIn(contentAt(fields, fields[0]?.tag === VERSION ? 5 : 4, SEQUENCE));
  let name: string | undefined;
  for (const set of subject) {
    for (const pair of elementsIn(set.content)) {
      const [type, value] = elementsIn(pair.content);
      if (type?.tag !== OID || type.content.toHex() !== COMMON_NAME || value === undefined) continue;
      // The last name is the most specific one.
      if (TEXTS.includes(value.tag)) name = new TextDecoder().decode(value.content);
    }
  }
  return name;
}
