import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runSync } from "../../support/program.ts";

// Unlike `openssl x509`, `openssl ca` takes the end of a certificate in seconds.
const SETTINGS = `
[ca]
default_ca = own
[own]
database = index
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = names
[names]
commonName = supplied
[authority]
basicConstraints = critical, CA:true
[broker]
subjectAltName = DNS:localhost, IP:127.0.0.1
`;

/**
 * Issues certificates for an authority and a broker that both expire at `end`, and returns the files of a TLS secret.
 * Further calls with the same folder renew them. The authority keeps its key, and the broker gets a new one.
 */
export function issueCertificates(folder: string, end: Date): Record<"ca.crt" | "tls.crt" | "tls.key", string> {
  const openssl = (line: string): string => runSync("openssl", line.split(" "), { cwd: folder });
  const request = (name: string): string =>
    openssl(`req -newkey rsa:2048 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.csr`);
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  if (!existsSync(folder)) {
    mkdirSync(folder);
    writeFileSync(join(folder, "settings"), SETTINGS);
    writeFileSync(join(folder, "index"), "");
    request("authority");
  }
  request("broker");
  const endDate = end.toISOString().replace(/[-:T]|\.\d+/g, "");
  const sign = `ca -batch -notext -config settings -keyfile authority.key -enddate ${endDate}`;
  openssl(`${sign} -selfsign -extensions authority -in authority.csr -out authority.crt`);
  openssl(`${sign} -cert authority.crt -extensions broker -in broker.csr -out broker.crt`);
  return { "ca.crt": read("authority.crt"), "tls.crt": read("broker.crt"), "tls.key": read("broker.key") };
}
