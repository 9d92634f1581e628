/**
 * Rewrites CPython's WebAssembly binary, so that it counts fuel and marks the memory that it changes.
 *
 * An iteration of any loop takes one unit from the exported global `fuel`, and a bulk memory operation takes one for every
 * 64 bytes. When none is left, the module calls its import `_abort_js`. Every store sets one byte for its page, in a map
 * at the exported address `dirty_map`. A page has 2 ** `page_bits` bytes.
 */
import { createRequire } from 'node:module';

// Its types declare constant enums, which an import cannot use.
const wasmparser = createRequire(import.meta.url)('wasmparser');
const { BinaryReader, BinaryReaderState: State, OperatorCode: Op, SectionCode } = wasmparser;

/** @typedef {Uint8Array | readonly number[]} Bytes */
/** @typedef {{ count: number, entries: Uint8Array }} Section */

const PAGE_BITS = 9;
const [I32, I64, F32, F64] = [0x7f, 0x7e, 0x7d, 0x7c];
const [FUNCTION_TYPE, NO_RESULT, GLOBAL_EXPORT] = [0x60, 0x40, 3];
const MEMORY_FILL = [0xfc, 0x0b, 0];
/** The type of the value of each store instruction, from `i32.store` on. */
const STORED_TYPES = [I32, I64, F32, F64, I32, I32, I64, I64, I64];
/** The parameters of the added functions: those of each store, and then those of a bulk operation. */
const ADDED_TYPES = [...STORED_TYPES.map((type) => [I32, type]), [I32, I32, I32]];
/** The image replaces the data. */
const DROPPED_SECTIONS = [SectionCode.Custom, SectionCode.Data, SectionCode.DataCount];
/** Those that cpython.ts uses. */
const KEPT_EXPORTS =
  `memory malloc sbrk __stack_pointer __stack_low __stack_high __indirect_function_table
  emscripten_stack_init PyImport_AddModule PyObject_GetAttrString PyObject_CallOneArg PyUnicode_FromString
  PyUnicode_AsUTF8 PyThreadState_Get PyUnstable_InterpreterFrame_GetLine`.split(/\s+/);

/** @type {(value: number) => number[]} */
const encodeUnsigned = (value) =>
  value < 128 ? [value] : [(value % 128) + 128, ...encodeUnsigned(value >>> 7)];

/** @type {(value: number) => number[]} */
const encodeSigned = (value) =>
  value >= -64 && value < 64 ? [value & 127] : [(value & 127) + 128, ...encodeSigned(value >> 7)];

/** @param {number} value */
const pushConstant = (value) => [Op.i32_const, ...encodeSigned(value)];

/** @param {readonly Bytes[]} parts */
const join = (parts) =>
  Buffer.concat(parts.map((part) => (part instanceof Uint8Array ? part : Buffer.from(part))));

/** @param {Bytes} bytes */
const prefixLength = (bytes) => join([encodeUnsigned(bytes.length), bytes]);

/** @type {(bytes: Uint8Array, at: number) => [value: number, end: number]} */
function readUnsigned(bytes, at) {
  const byte = bytes[at] ?? 0;
  if (byte < 128) return [byte, at + 1];
  const [rest, end] = readUnsigned(bytes, at + 1);
  return [byte - 128 + rest * 128, end];
}

/** @param {Uint8Array} binary */
function readSections(binary) {
  /** @type {Map<number, Section>} */
  const sections = new Map();
  for (let at = 8; at < binary.length;) {
    const [size, start] = readUnsigned(binary, at + 1);
    const [count, first] = readUnsigned(binary, start);
    sections.set(binary[at] ?? 0, { count, entries: binary.subarray(first, start + size) });
    at = start + size;
  }
  return sections;
}

/** @param {Section} section */
function* listKeptExports({ entries }) {
  for (let at = 0; at < entries.length;) {
    const [length, start] = readUnsigned(entries, at);
    const [, end] = readUnsigned(entries, start + length + 1);
    const name = Buffer.from(entries.subarray(start, start + length)).toString();
    if (KEPT_EXPORTS.includes(name)) yield entries.subarray(at, end);
    at = end;
  }
}

/**
 * @param {Uint8Array} binary
 * @param {(operator: { code: number, memoryAddress: { offset: number } }, start: number, end: number) => Bytes | null} replace
 * @returns {Uint8Array[]} the bodies of all functions
 */
function rewriteBodies(binary, replace) {
  const reader = new BinaryReader();
  reader.setData(Uint8Array.from(binary).buffer, 0, binary.length);
  /** @type {Uint8Array[]} */
  const bodies = [];
  const body = new Uint8Array(binary.length);
  let [size, copied] = [0, 0];
  /** @param {Bytes} bytes */
  const append = (bytes) => {
    body.set(bytes, size);
    size += bytes.length;
  };
  for (let start = 0; reader.read(); start = reader.position) {
    const { state, result, position } = reader;
    if (state === State.ERROR) throw reader.error;
    if (state === State.BEGIN_SECTION && result.id !== SectionCode.Code) reader.skipSection();
    if (state === State.BEGIN_FUNCTION_BODY) {
      // The first body follows the section's count, and each starts with its size.
      [, copied] = readUnsigned(
        binary,
        bodies.length === 0 ? readUnsigned(binary, start)[1] : start,
      );
      size = 0;
    } else if (state === State.END_FUNCTION_BODY) {
      append(binary.subarray(copied, position));
      bodies.push(prefixLength(body.subarray(0, size)));
    } else if (state === State.CODE_OPERATOR) {
      if ((binary[start] ?? 0) > 0xfc) throw new Error('SIMD and atomics are not metered.');
      const replacement = replace(result, start, position);
      if (replacement === null) continue;
      append(binary.subarray(copied, start));
      append(replacement);
      copied = position;
    }
  }
  return bodies;
}

/**
 * @param {number} fuelIndex
 * @param {number} onEmpty the index of the function to call
 * @param {number} dirtyMap
 */
function createInstructions(fuelIndex, onEmpty, dirtyMap) {
  const fuel = encodeUnsigned(fuelIndex);
  const [address, value, length] = [0, 1, 2].map((index) => [Op.local_get, index]);
  const toPage = [pushConstant(PAGE_BITS), Op.i32_shr_u].flat();
  /** @param {readonly number[]} amount */
  const charge = (amount) =>
    [
      [Op.global_get, fuel, amount, Op.i32_sub, Op.global_set, fuel],
      [Op.global_get, fuel, pushConstant(0), Op.i32_le_s],
      [Op.if, NO_RESULT, Op.call, encodeUnsigned(onEmpty), Op.end],
    ].flat(2);
  return {
    loop: charge(pushConstant(1)),
    /** @type {(code: number, offset: number) => number[]} */
    store: (code, offset) =>
      [
        [address, value, code, 0, encodeUnsigned(offset)],
        [address, pushConstant(offset), Op.i32_add, toPage],
        [pushConstant(1), Op.i32_store8, 0, encodeUnsigned(dirtyMap)],
      ].flat(2),
    /** @type {(instruction: Uint8Array) => number[]} */
    bulk: (instruction) =>
      [
        charge([length, pushConstant(6), Op.i32_shr_u].flat()),
        [address, value, length, ...instruction],
        [address, toPage, pushConstant(dirtyMap), Op.i32_add, pushConstant(1)],
        [length, toPage, pushConstant(2), Op.i32_add, MEMORY_FILL],
      ].flat(2),
  };
}

/**
 * @param {Uint8Array} binary
 * @param {readonly WebAssembly.ModuleImportDescriptor[]} imports
 * @param {number} dirtyMap
 */
export function meterBinary(binary, imports, dirtyMap) {
  const sections = readSections(binary);
  /** @param {number} id */
  const get = (id) => /** @type {Section} */ (sections.get(id));
  /** @type {(id: number, added: readonly Bytes[], kept?: Section) => void} */
  const set = (id, added, { count, entries } = { count: 0, entries: new Uint8Array() }) =>
    void sections.set(id, { count: count + added.length, entries: join([entries, ...added]) });
  /** @type {(id: number, added: readonly Bytes[]) => void} */
  const append = (id, added) => set(id, added, get(id));

  const functions = imports.filter(({ kind }) => kind === 'function').map(({ name }) => name);
  const firstGlobal = imports.length - functions.length + get(SectionCode.Global).count;
  const { loop, store, bulk } = createInstructions(
    firstGlobal,
    functions.indexOf('_abort_js'),
    dirtyMap,
  );
  // A call is shorter than the instructions themselves, and needs no new locals.
  /** @type {Map<string, { call: Bytes, type: Bytes, body: Bytes }>} */
  const helpers = new Map();
  /** @type {(key: string, type: number, createCode: () => number[]) => Bytes} */
  const callHelper = (key, type, createCode) => {
    const helper = helpers.get(key) ?? {
      call: [
        Op.call,
        ...encodeUnsigned(functions.length + get(SectionCode.Function).count + helpers.size),
      ],
      type: encodeUnsigned(get(SectionCode.Type).count + type),
      body: prefixLength([0, ...createCode(), Op.end]),
    };
    helpers.set(key, helper);
    return helper.call;
  };
  const bodies = rewriteBodies(binary, ({ code, memoryAddress }, start, end) => {
    if (code === Op.loop) return [...binary.subarray(start, end), ...loop];
    if (code === Op.memory_copy || code === Op.memory_fill)
      return callHelper(`${code}`, STORED_TYPES.length, () => bulk(binary.subarray(start, end)));
    if (code < Op.i32_store || code > Op.i64_store32) return null;
    const { offset } = memoryAddress;
    return callHelper(`${code} ${offset}`, code - Op.i32_store, () => store(code, offset));
  });

  const globals = { fuel: 2 ** 30, dirty_map: dirtyMap, page_bits: PAGE_BITS };
  const added = [...helpers.values()];
  append(
    SectionCode.Type,
    ADDED_TYPES.map((types) => [FUNCTION_TYPE, types.length, ...types, 0]),
  );
  append(
    SectionCode.Function,
    added.map(({ type }) => type),
  );
  append(
    SectionCode.Global,
    Object.values(globals).map((value) => [I32, 1, ...pushConstant(value), Op.end]),
  );
  set(SectionCode.Code, [...bodies, ...added.map(({ body }) => body)]);
  set(SectionCode.Export, [
    ...listKeptExports(get(SectionCode.Export)),
    ...Object.keys(globals).map((name, index) =>
      join([prefixLength(Buffer.from(name)), [GLOBAL_EXPORT], encodeUnsigned(firstGlobal + index)]),
    ),
  ]);
  for (const id of DROPPED_SECTIONS) sections.delete(id);
  return join([
    binary.subarray(0, 8),
    ...[...sections].flatMap(([id, { count, entries }]) => [
      [id],
      prefixLength(join([encodeUnsigned(count), entries])),
    ]),
  ]);
}
