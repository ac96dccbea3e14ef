import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";

const ZSTANDARD = {
  name: "Zstandard",
  text: `BSD License

For Zstandard software

Copyright (c) Meta Platforms, Inc. and affiliates. All rights reserved.

Redistribution and use in source and binary forms, with or without modification, are permitted provided that the
following conditions are met:

 * Redistributions of source code must retain the above copyright notice, this list of conditions and the following
   disclaimer.

 * Redistributions in binary form must reproduce the above copyright notice, this list of conditions and the following
   disclaimer in the documentation and/or other materials provided with the distribution.

 * Neither the name Facebook, nor Meta, nor the names of its contributors may be used to endorse or promote products
   derived from this software without specific prior written permission.

THIS SOFTWARE IS PROVIDED BY THE COPYRIGHT HOLDERS AND CONTRIBUTORS "AS IS" AND ANY EXPRESS OR IMPLIED WARRANTIES,
INCLUDING, BUT NOT LIMITED TO, THE IMPLIED WARRANTIES OF MERCHANTABILITY AND FITNESS FOR A PARTICULAR PURPOSE ARE
DISCLAIMED. IN NO EVENT SHALL THE COPYRIGHT HOLDER OR CONTRIBUTORS BE LIABLE FOR ANY DIRECT, INDIRECT, INCIDENTAL,
SPECIAL, EXEMPLARY, OR CONSEQUENTIAL DAMAGES (INCLUDING, BUT NOT LIMITED TO, PROCUREMENT OF SUBSTITUTE GOODS OR
SERVICES; LOSS OF USE, DATA, OR PROFITS; OR BUSINESS INTERRUPTION) HOWEVER CAUSED AND ON ANY THEORY OF LIABILITY,
WHETHER IN CONTRACT, STRICT LIABILITY, OR TORT (INCLUDING NEGLIGENCE OR OTHERWISE) ARISING IN ANY WAY OUT OF THE USE OF
THIS SOFTWARE, EVEN IF ADVISED OF THE POSSIBILITY OF SUCH DAMAGE.`,
};

/** Licences of code that a bundled package contains itself. */
const INSIDE = { "@hpcc-js/wasm-zstd": [ZSTANDARD] };

/** The files whose first comments are the licences of a package that has no file for them. */
const IN_HEADERS = { "@bufbuild/protobuf": ["dist/esm/index.js", "dist/esm/wire/varint.js"] };

function headersIn(place, files) {
  const headerOf = (file) => /^(?:\/\/.*\n)+/.exec(readFileSync(join(place, file), "utf8"))[0];
  return files?.map((file) => headerOf(file).replaceAll(/^\/\/ ?/gm, "")).join("\n");
}

/** Returns the licences of the libraries that a package contains. Throws if a library has none. */
export function notices(folder, inputs) {
  const packages = new Map();
  for (const input of inputs) {
    const match = /^(.*node_modules\/)((?:@[^/]+\/)?[^/]+)\//.exec(input);
    if (match !== null) packages.set(match[2], resolve(folder, match[1], match[2]));
  }
  const parts = ["# Third-party notices\n\nThis package contains code of the following libraries."];
  for (const [name, place] of [...packages].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const { version, license } = JSON.parse(readFileSync(join(place, "package.json"), "utf8"));
    const text = licenceIn(place) ?? headersIn(place, IN_HEADERS[name]);
    if (text === undefined) throw new Error(`${name} has no licence text`);
    parts.push(section(`${name} ${version} (${license})`, text));
    for (const inside of INSIDE[name] ?? []) parts.push(section(`${inside.name}, in ${name}`, inside.text));
  }
  parts.push(section("Apache Pulsar", readFileSync(join(import.meta.dirname, "..", "NOTICE"), "utf8")));
  return `${parts.join("\n\n")}\n`;
}

/** Returns the licence in a library's folder: a file, or the last section of its README. */
function licenceIn(place) {
  const entries = readdirSync(place);
  const read = (name) => {
    const entry = entries.find((candidate) => name.test(candidate));
    return entry && readFileSync(join(place, entry), "utf8");
  };
  return read(/^licen[cs]e/i) ?? /^(?:#+ )?licen[cs](?:e|ing)\n(?:-+\n)?([\s\S]+)/im.exec(read(/^readme/i) ?? "")?.[1];
}

const section = (title, text) => `## ${title}\n\n\`\`\`\n${text.trim()}\n\`\`\``;
