/** Starts CPython with the standard library as its only file, runs the guest, and returns the memory. */

const LIBRARY_PATH = '/lib/python314.zip';
const ENVIRONMENT = [
  'PYTHONHOME=/',
  'PYTHONHASHSEED=0',
  'PYTHONUTF8=1',
  'PYTHONNOUSERSITE=1',
  'PYTHONDONTWRITEBYTECODE=1',
  // Leaves the library's docstrings out of the image.
  'PYTHONOPTIMIZE=2',
  'PYTHONMALLOC=malloc',
];
/** With raw access to memory, a program could erase the marks of the pages that it has changed. */
const REMOVED_MODULES = /ctypes|test|^_?xx|^mmap$|^faulthandler$|^_interp|sqlite/;
/** The part of the C stack that CPython may use. With 64 KiB, it cannot compile 60 `elif` branches. */
const STACK_BYTES = 1024 * 1024;
const EXTRA_WASM_PAGES = 512;
const NO_SUCH_FILE = -44;

/**
 * @param {() => Buffer} getMemory
 * @param {number} at
 */
const readText = (getMemory, at) => getMemory().toString('utf8', at, getMemory().indexOf(0, at));

/**
 * @param {() => Buffer} getMemory
 * @param {Uint8Array} library
 * @param {string[]} output
 * @returns {Record<string, (...values: number[]) => unknown>}
 */
function createSystem(getMemory, library, output) {
  let position = 0;
  /** @type {(at: number, ...words: number[]) => 0} */
  const put = (at, ...words) => {
    for (const [index, word] of words.entries()) getMemory().writeUInt32LE(word, at + 4 * index);
    return 0;
  };
  /** @param {number} vector */
  const getBuffer = (vector) =>
    getMemory()
      .subarray(getMemory().readUInt32LE(vector))
      .subarray(0, getMemory().readUInt32LE(vector + 4));
  /** @param {number} at */
  const describeLibrary = (at) => {
    getMemory().fill(0, at, at + 96);
    put(at + 4, 0o100444);
    return put(at + 24, library.length);
  };
  /** @param {number} path */
  const isLibrary = (path) => readText(getMemory, path) === LIBRARY_PATH;
  return {
    environ_sizes_get(count, size) {
      put(count, ENVIRONMENT.length);
      return put(size, ENVIRONMENT.join().length + 1);
    },
    environ_get(list, start) {
      let at = start;
      for (const [index, variable] of ENVIRONMENT.entries()) {
        put(list + 4 * index, at);
        at += getMemory().write(`${variable}\0`, at);
      }
    },
    clock_time_get: (_clock, _precision, at) => put(at, 0, 0),
    random_get: (at, length) => void getMemory().fill(7, at, at + length),
    _tzset_js(_offset, _hasSummerTime, ...names) {
      for (const at of names) getMemory().write('UTC\0', at);
    },
    __syscall_getcwd: (at) => getMemory().write('/\0', at),
    __syscall_stat64: (path, at) => (isLibrary(path) ? describeLibrary(at) : NO_SUCH_FILE),
    __syscall_fstat64: (_file, at) => describeLibrary(at),
    __syscall_fcntl64: () => 0,
    __syscall_openat(_folder, path) {
      position = 0;
      return isLibrary(path) ? 3 : NO_SUCH_FILE;
    },
    fd_seek(_file, offset, whence, result) {
      position = ([0, position, library.length][whence] ?? 0) + Number(offset);
      return put(result, position, 0);
    },
    fd_read(_file, vector, _count, result) {
      const part = library.subarray(position, position + getBuffer(vector).length);
      getBuffer(vector).set(part);
      position += part.length;
      return put(result, part.length);
    },
    fd_write(_file, vectors, count, result) {
      const parts = Array.from({ length: count }, (_, index) => getBuffer(vectors + 8 * index));
      output.push(parts.join(''));
      return put(result, Buffer.concat(parts).length);
    },
  };
}

/**
 * @param {() => Buffer} getMemory
 * @param {number} table the address of pairs of a name and a function, which end with zeros
 */
function removeBuiltInModules(getMemory, table) {
  const memory = getMemory();
  let end = table;
  for (let at = table; memory.readUInt32LE(at) !== 0; at += 8) {
    if (!REMOVED_MODULES.test(readText(getMemory, memory.readUInt32LE(at))))
      end += memory.copy(memory, end, at, at + 8);
  }
  memory.fill(0, end, end + 8);
}

/**
 * Fills the gaps in the heap with zeros, which compress well. They stay allocated, so that an event's objects lie
 * next to each other on few pages.
 * @param {Buffer} memory
 * @param {(size: number) => number} allocate
 * @param {number} end
 */
function fillGaps(memory, allocate, end) {
  for (const size of [65_536, 4096, 256, 28, 12]) {
    for (let at = 0; at + size <= end; memory.fill(0, at, at + size)) at = allocate(size);
  }
}

/**
 * @param {WebAssembly.Module} module
 * @param {Uint8Array} library
 * @param {readonly string[]} guest the sources to run in `__main__`
 * @returns {{ image: Uint8Array, unusedAddress: number }} the memory without the C stack, and the far end of that stack
 */
export function bootPython(module, library, guest) {
  /** @type {string[]} */
  const output = [];
  const getMemory = () => memory;
  const system = createSystem(getMemory, library, output);
  system['_PyEM_TrampolineCall_JS'] = (index, a, b, c) => table.get(index)(a, b, c);
  /** @type {WebAssembly.Imports} */
  const imports = {};
  for (const { module: from, name, kind } of WebAssembly.Module.imports(module)) {
    (imports[from] ??= {})[name] =
      kind === 'global'
        ? new WebAssembly.Global({ value: 'i32', mutable: true })
        : (system[name] ?? (() => (name.startsWith('__syscall') ? NO_SUCH_FILE : 0)));
  }
  const { exports } = new WebAssembly.Instance(module, imports);
  /** @type {(name: string, ...values: number[]) => number} */
  const call = (name, ...values) => /** @type {Function} */ (exports[name])(...values);
  const table = /** @type {WebAssembly.Table} */ (exports['__indirect_function_table']);
  const wasmMemory = /** @type {WebAssembly.Memory} */ (exports['memory']);
  wasmMemory.grow(EXTRA_WASM_PAGES);
  const memory = Buffer.from(wasmMemory.buffer);
  const [low, high] = [Number(exports['__stack_low']), Number(exports['__stack_high'])];

  call('emscripten_stack_init');
  call('__wasm_call_ctors');
  removeBuiltInModules(getMemory, memory.readUInt32LE(Number(exports['PyImport_Inittab'])));
  call('Py_InitializeEx', 0);
  for (const source of guest) {
    memory.write(`${source}\0`, low);
    if (call('PyRun_SimpleString', low) !== 0)
      throw new Error(`The Python guest did not start.\n${output.join('')}`);
  }
  const thread = call('PyThreadState_Get');
  call('PyUnstable_ThreadState_SetStackProtection', thread, high - STACK_BYTES, STACK_BYTES);
  fillGaps(memory, (size) => call('malloc', size), call('sbrk', 0));
  const image = Buffer.concat([memory.subarray(0, low), memory.subarray(high, call('sbrk', 0))]);
  // The host restores whole pages, so this keeps clear of the last page of static data.
  return { image, unusedAddress: low + 4096 };
}
