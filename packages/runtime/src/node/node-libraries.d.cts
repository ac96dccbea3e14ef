export function loadCrypto(): typeof import("node:crypto");
export function loadDns(): typeof import("node:dns");
export function loadHttp(): typeof import("node:http");
export function loadHttps(): typeof import("node:https");
export function loadTls(): typeof import("node:tls");
export function loadZlib(): typeof import("node:zlib");
