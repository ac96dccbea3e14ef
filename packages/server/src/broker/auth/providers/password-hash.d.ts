declare module "apache-md5" {
  /** Hashes a password as `htpasswd -m` does, with the salt of an existing hash. */
  export default function apacheMd5(password: string, hash: string): string;
}

declare module "unix-crypt-td-js" {
  /** Hashes the bytes of a password as `htpasswd -d` does. */
  export default function crypt(password: readonly number[], salt: string): string;
}
