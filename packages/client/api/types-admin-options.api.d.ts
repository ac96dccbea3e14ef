import { A as Authentication, C as ClientTlsOptions, e as ClientRuntime } from './types-authentication.d.js';
interface AdminOptions {
    serviceUrl: string;
    authentication?: Authentication | undefined;
    tls?: ClientTlsOptions | undefined;
    timeoutMs?: number | undefined;
    authenticateRedirects?: boolean | undefined;
    runtime?: Partial<ClientRuntime> | undefined;
}
export type { AdminOptions as A };
