// Loads Node's larger modules on first use. Many programs never need them.
// This file is CommonJS, because the callers are synchronous.
exports.loadCrypto = () => require("node:crypto");
exports.loadDns = () => require("node:dns");
exports.loadHttp = () => require("node:http");
exports.loadHttps = () => require("node:https");
exports.loadTls = () => require("node:tls");
exports.loadZlib = () => require("node:zlib");
