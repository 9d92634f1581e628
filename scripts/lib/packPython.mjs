/** Builds CPython into the folder that is its argument. `pythonPlugin.mjs` runs this file in a process of its own. */
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { writeAtomically } from './project.mjs';
import { buildPython } from './python/buildPython.mjs';

const [folder = ''] = process.argv.slice(2);
const { wasm, image } = await buildPython();
const packed = gzipSync(Buffer.concat([wasm, image]));
const sizes = { packedBytes: packed.length, wasmBytes: wasm.length, imageBytes: image.length };
// Some hosts would serve a `.gz` file with an encoding that makes the browser unpack it.
writeAtomically(join(folder, 'python.bin'), packed);
// This file comes last, because it marks the folder as complete.
writeAtomically(join(folder, 'sizes.json'), JSON.stringify(sizes));
