/**
 * Imports `*.wasm?metered` as a WebAssembly binary that counts fuel, so that a program is stopped at the same point on
 * every machine, even inside a built-in function. Each iteration of a loop takes one unit from the exported global `fuel`,
 * and a bulk memory operation takes one for every 64 bytes. When none is left, the module calls its import `_abort_js`.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateRawSync } from 'node:zlib';

// Its types declare constant enums, which an import cannot use.
const wasmparser = createRequire(import.meta.url)('wasmparser');
const { BinaryReader, BinaryReaderState: State, OperatorCode: Op, SectionCode } = wasmparser;

const QUERY = '?metered';
const FUEL_IMPORT = '_abort_js';
const [I32, MUTABLE, NO_RESULT, GLOBAL_EXPORT] = [0x7f, 1, 0x40, 3];

/**
 * @param {number} value
 * @returns {number[]}
 */
const encodeLeb128 = (value) =>
  value < 128 ? [value] : [(value % 128) + 128, ...encodeLeb128(value >>> 7)];

/** @param {readonly (Uint8Array | readonly number[])[]} parts */
const join = (parts) =>
  Buffer.concat(parts.map((part) => (part instanceof Uint8Array ? part : Buffer.from(part))));

/** @param {Uint8Array} bytes */
const prefixLength = (bytes) => join([encodeLeb128(bytes.length), bytes]);

/**
 * @param {Uint8Array} section a count, and that many entries
 * @param {readonly (readonly number[])[]} entries
 */
function appendEntries(section, entries) {
  const [count = 0] = section;
  if (count >= 128) throw new Error('The section has too many entries.');
  return join([encodeLeb128(count + entries.length), section.subarray(1), ...entries]);
}

/**
 * @param {number} fuel the index of the fuel's global, which is followed by a scratch global
 * @param {number} onEmpty the index of the function to call
 */
function createCharges(fuel, onEmpty) {
  /** @param {readonly number[]} amount */
  const charge = (amount) => [
    ...[Op.global_get, fuel, ...amount, Op.i32_sub, Op.global_set, fuel],
    ...[Op.global_get, fuel, Op.i32_const, 0, Op.i32_le_s],
    ...[Op.if, NO_RESULT, Op.call, ...encodeLeb128(onEmpty), Op.end],
  ];
  const size = [Op.global_get, fuel + 1];
  return {
    loop: charge([Op.i32_const, 1]),
    bulk: [Op.global_set, fuel + 1, ...size, ...charge([...size, Op.i32_const, 6, Op.i32_shr_u])],
  };
}

/** @param {Uint8Array} binary */
export function addFuel(binary) {
  const reader = new BinaryReader();
  reader.setData(Uint8Array.from(binary).buffer, 0, binary.length);
  /** @type {(Uint8Array | number[])[]} */
  const output = [binary.subarray(0, 8)];
  /** @type {Uint8Array[]} */
  const bodies = [];
  /** @type {(Uint8Array | number[])[]} */
  let body = [];
  /** @type {string[]} */
  const imports = [];
  let [globals, sectionId, sectionStart, copied] = [0, 0, 0, 0];
  /** @type {(end: number, added?: number[]) => void} */
  const copyTo = (end, added = []) => {
    body.push(binary.subarray(copied, end), added);
    copied = end;
  };
  /** @type {(at: number) => number} */
  const skipNumber = (at) => ((binary[at] ?? 0) < 128 ? at + 1 : skipNumber(at + 1));
  const rewriteSection = () => {
    const section = binary.subarray(sectionStart, reader.position);
    const counter = [I32, MUTABLE, Op.i32_const, 0, Op.end];
    const name = prefixLength(Buffer.from('fuel'));
    if (sectionId === SectionCode.Global) return appendEntries(section, [counter, counter]);
    if (sectionId === SectionCode.Export)
      return appendEntries(section, [[...name, GLOBAL_EXPORT, globals]]);
    return sectionId === SectionCode.Code
      ? join([encodeLeb128(bodies.length), ...bodies])
      : section;
  };
  let charges = createCharges(0, 0);
  for (let start = 0; reader.read(); start = reader.position) {
    const { state, result } = reader;
    if (state === State.ERROR) throw reader.error;
    if (state === State.BEGIN_SECTION) {
      sectionId = result.id;
      sectionStart = skipNumber(start + 1);
      charges = createCharges(globals, imports.indexOf(FUEL_IMPORT));
    } else if (state === State.END_SECTION) {
      output.push([sectionId], prefixLength(rewriteSection()));
    } else if (state === State.IMPORT_SECTION_ENTRY) {
      imports.push(Buffer.from(result.field).toString());
    } else if (state === State.BEGIN_GLOBAL_SECTION_ENTRY) {
      globals++;
    } else if (state === State.BEGIN_FUNCTION_BODY) {
      body = [];
      // The first body follows the section's count, and each starts with its size.
      copied = skipNumber(bodies.length === 0 ? skipNumber(start) : start);
    } else if (state === State.END_FUNCTION_BODY) {
      copyTo(reader.position);
      bodies.push(prefixLength(join(body)));
    } else if (state === State.CODE_OPERATOR) {
      if (result.code === Op.loop) copyTo(reader.position, charges.loop);
      if ([Op.memory_copy, Op.memory_fill].includes(result.code)) copyTo(start, charges.bulk);
    }
  }
  if (!imports.includes(FUEL_IMPORT)) throw new Error(`The module does not import ${FUEL_IMPORT}.`);
  return join(output);
}

/** @returns {import('vite').Plugin} */
export function createMeteredWasmPlugin() {
  return {
    name: 'conclave:metered-wasm',
    enforce: 'pre',
    load: {
      filter: { id: /\?metered$/ },
      handler(id) {
        const binary = addFuel(readFileSync(id.slice(0, -QUERY.length)));
        return `export default '${deflateRawSync(binary, { level: 9 }).toString('base64')}';`;
      },
    },
  };
}
