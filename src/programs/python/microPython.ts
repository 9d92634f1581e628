/**
 * Runs MicroPython under the fuel, stack and memory limits. The package's own loader would let a program reach the host,
 * so this file supplies the module's imports: exceptions, captured output, and two numbers. All others are refused.
 */
import packedBinary from '@micropython/micropython-webassembly-pyscript/micropython.wasm?metered';
import { inflateSync, strFromU8, strToU8 } from 'fflate';
import { reportCallProgress } from '../callMonitor';
import { PROGRAM_LIMITS } from '../limits';

type HostFunction = (...values: number[]) => number | void;

/** This module is compiled without the DOM's or Node's types. */
declare const atob: (base64: string) => string;
declare const WebAssembly: {
  compile(binary: Uint8Array): Promise<object>;
  instantiate(module: object, imports: object): Promise<{ exports: Exports }>;
  Module: { imports(module: object): readonly { name: string }[] };
  RuntimeError: ErrorConstructor;
};

type Exports = {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): number };
  readonly fuel: { value: number };
  readonly __indirect_function_table: { get(index: number): HostFunction };
} & Readonly<Record<ExportedFunction, (...values: number[]) => number>>;

type ExportedFunction =
  | `emscripten_stack_${'init' | 'get_base' | 'get_current'}`
  | `mp_${'js_init' | 'js_do_exec' | 'js_do_import' | 'sched_keyboard_interrupt'}`
  | `proxy_c_${'init' | 'to_js_call' | 'to_js_lookup_attr' | 'to_js_get_iter'}`
  | '__wasm_call_ctors'
  | '_emscripten_stack_restore'
  | 'setThrew'
  | 'malloc'
  | 'free';

/** The tags of the three-word values that MicroPython passes to and from the host. */
const VALUE = { exception: -1, boolean: 2, double: 4, string: 5 } as const;

const PAGE_BYTES = 65_536;
const PYTHON_STACK_WORDS = 3072;
/** Holds the guest and a typical program. The heap grows as needed, and is collected only between calls. */
const INITIAL_HEAP_BYTES = 160 * 1024;

const FUEL_PER_TICK = 100_000;
const MAX_TICKS = 200;
/** Enough for an interrupt to be noticed, and for its traceback to get the program's line. */
const GRACE_FUEL = 20_000;
const MAX_OUTPUT_BYTES = 65_536;

/** The functions of `guestRuntime.py` that the host calls. */
const ENTRIES = [
  'load',
  'check_syntax',
  'step',
  'report',
  'print_traceback',
  'interrupter',
] as const;
type Entry = (typeof ENTRIES)[number];

export type StopReason = 'stepLimit' | 'recursion' | 'memory';

/** What the guest reads as `host.clock` and `host.random`. */
export interface HostValues {
  clock(): number;
  random(): number;
}

/** These unwind the WebAssembly stack. They are constant, because capturing a stack trace is slow. */
const LONG_JUMP = new Error('MicroPython raised an exception.');
const INTERRUPT = new Error('The program has to be interrupted.');
const ABORT = new Error('The program was stopped.');

let compiled: Promise<object> | undefined;

export class MicroPython {
  /** Why the last call was interrupted, if it was. */
  stopReason: StopReason | null = null;
  /** The whole ticks that the last call took. */
  ticks = 0;
  private exports!: Exports;
  private bytes!: Uint8Array;
  private view!: DataView;
  private readonly functions: HostFunction[] = [];
  private readonly entries = new Map<Entry, number>();
  /** The address of a call's argument, which is followed by its result. */
  private scratch = 0;
  private image = new Uint8Array();
  private output: number[] = [];
  /** True once `raiseInterrupt` has had its one try. */
  private isInterrupted = false;

  private constructor(private readonly host: HostValues) {}

  /** `guest` defines the entries. */
  static async create(guest: string, host: HostValues): Promise<MicroPython> {
    const module = await (compiled ??= WebAssembly.compile(
      inflateSync(strToU8(atob(packedBinary), true)),
    ));
    const machine = new MicroPython(host);
    const own = machine.createImports();
    const refuse = (): never => {
      throw ABORT;
    };
    const imports = Object.fromEntries(
      WebAssembly.Module.imports(module).map(({ name }) => [
        name,
        own[name] ?? (name.startsWith('invoke_') ? machine.invoke : refuse),
      ]),
    );
    const instance = await WebAssembly.instantiate(module, {
      env: imports,
      wasi_snapshot_preview1: imports,
    });
    machine.start(instance.exports, guest);
    return machine;
  }

  /** Makes the present memory the one that `restore` brings back. Returns false if too little is left for events. */
  saveImage(): boolean {
    const { exports } = this;
    // The call collects the garbage.
    this.call('report');
    try {
      // No gap is this large, so the block starts where the used memory ends.
      const end = exports.malloc(this.bytes.length / 2);
      exports.free(end);
      this.image = this.bytes.slice(exports.emscripten_stack_get_base(), end);
      return true;
    } catch (error) {
      if (error === INTERRUPT) return false;
      throw error;
    }
  }

  restore(): void {
    this.bytes.set(this.image, this.exports.emscripten_stack_get_base());
  }

  /** Returns null if the guest returned no string, or was stopped. */
  call(entry: Entry, argument?: string | boolean): string | null {
    const { exports, view, scratch } = this;
    [this.stopReason, this.ticks, this.isInterrupted, this.output] = [null, 0, false, []];
    exports.fuel.value = FUEL_PER_TICK;
    exports._emscripten_stack_restore(exports.emscripten_stack_get_base());
    try {
      if (typeof argument === 'string')
        this.setValue(scratch, VALUE.string, ...this.write(argument));
      else this.setValue(scratch, VALUE.boolean, Number(argument), 0);
      const count = argument === undefined ? 0 : 1;
      exports.proxy_c_to_js_call(this.entries.get(entry) ?? 0, count, scratch, scratch + 12);
      const isString = view.getInt32(scratch + 12, true) === VALUE.string;
      return isString && this.stopReason === null ? this.readString(scratch + 12) : null;
    } catch (error) {
      if (!this.noteStop(error) && error !== LONG_JUMP && error !== ABORT) throw error;
      return null;
    }
  }

  /** What MicroPython itself printed during the last call. */
  readOutput(): string {
    return strFromU8(Uint8Array.from(this.output));
  }

  private start(exports: Exports, guest: string): void {
    this.exports = exports;
    const { memory, fuel } = exports;
    memory.grow((PROGRAM_LIMITS.memoryMiB * 1024 * 1024 - memory.buffer.byteLength) / PAGE_BYTES);
    [this.bytes, this.view] = [new Uint8Array(memory.buffer), new DataView(memory.buffer)];
    fuel.value = MAX_TICKS * FUEL_PER_TICK;
    exports.emscripten_stack_init();
    exports.__wasm_call_ctors();
    exports.mp_js_init(PYTHON_STACK_WORDS, INITIAL_HEAP_BYTES);
    exports.proxy_c_init();
    const result = (this.scratch = exports.malloc(24)) + 12;
    const readReference = (): number => {
      if (this.view.getInt32(result, true) !== VALUE.exception)
        return this.view.getUint32(result + 4, true);
      throw new Error(`The Python runtime did not start: ${this.readString(result)}`);
    };
    exports.mp_js_do_import(this.write('__main__')[1], result);
    const main = readReference();
    const [length, address] = this.write(guest);
    exports.mp_js_do_exec(address, length, result);
    readReference();
    for (const entry of ENTRIES) {
      exports.proxy_c_to_js_lookup_attr(main, this.write(entry)[1], result);
      this.entries.set(entry, readReference());
    }
  }

  private write(text: string): [length: number, address: number] {
    const encoded = strToU8(text);
    const address = this.exports.malloc(encoded.length + 1);
    this.bytes.set(encoded, address);
    this.bytes[address + encoded.length] = 0;
    return [encoded.length, address];
  }

  private setValue(address: number, ...words: readonly number[]): void {
    for (const [index, word] of words.entries())
      this.view.setInt32(address + 4 * index, word, true);
  }

  private readString(value: number): string {
    const start = this.view.getUint32(value + 8, true);
    return strFromU8(this.bytes.subarray(start, start + this.view.getUint32(value + 4, true)));
  }

  /** Returns true if the error means that the program reached a limit. */
  private noteStop(error: unknown): boolean {
    // The stack is at the start of the memory, so overflowing it traps. The host's own stack can overflow first.
    const isOverflow =
      error instanceof WebAssembly.RuntimeError ||
      error instanceof RangeError ||
      (error as Error).name === 'InternalError';
    if (isOverflow) this.stopReason ??= 'recursion';
    return isOverflow || error === INTERRUPT;
  }

  /** C code that handles exceptions makes all its calls through this, so that `longjmp` can unwind to it. */
  private readonly invoke: HostFunction = (index = 0, a = 0, b = 0, c = 0, d = 0, e = 0) => {
    const { exports } = this;
    const stack = exports.emscripten_stack_get_current();
    try {
      const target = (this.functions[index] ??= exports.__indirect_function_table.get(index));
      return target(a, b, c, d, e);
    } catch (error) {
      exports._emscripten_stack_restore(stack);
      if (error !== LONG_JUMP) this.raiseInterrupt(error);
      exports.setThrew(1, 0);
      return 0;
    }
  };

  /** Turns a limit that was reached inside a built-in function into a Python exception, which records the line. */
  private raiseInterrupt(cause: unknown): void {
    if (!this.noteStop(cause) || this.isInterrupted) throw cause;
    [this.isInterrupted, this.exports.fuel.value] = [true, GRACE_FUEL];
    try {
      this.exports.proxy_c_to_js_get_iter(this.entries.get('interrupter') ?? 0);
    } catch (error) {
      if (error !== LONG_JUMP) throw error;
    }
  }

  /** Asks Python's own loop to stop, then interrupts a built-in function, and then gives up on the line. */
  private refuel(): void {
    const { fuel } = this.exports;
    if (fuel.value > 0 || this.isInterrupted) throw ABORT;
    reportCallProgress();
    if (this.stopReason !== null) throw INTERRUPT;
    this.ticks += 1 + Math.floor(-fuel.value / FUEL_PER_TICK);
    fuel.value = this.ticks < MAX_TICKS ? FUEL_PER_TICK : GRACE_FUEL;
    if (this.ticks < MAX_TICKS) return;
    this.stopReason = 'stepLimit';
    this.exports.mp_sched_keyboard_interrupt();
  }

  private lookUp(name: string, result: number): boolean {
    if (name === 'interrupt' && this.entries.size === 0) {
      this.exports.mp_sched_keyboard_interrupt();
      this.setValue(result, VALUE.boolean, 1);
    } else if (name === 'clock' || name === 'random') {
      this.setValue(result, VALUE.double);
      this.view.setFloat64(result + 4, this.host[name](), true);
    } else return false;
    return true;
  }

  private createImports(): Readonly<Record<string, HostFunction>> {
    return {
      _abort_js: () => this.refuel(),
      _emscripten_throw_longjmp: () => {
        throw LONG_JUMP;
      },
      emscripten_resize_heap: () => {
        this.stopReason ??= 'memory';
        throw INTERRUPT;
      },
      lookup_attr: (_object, name = 0, result = 0) => {
        const text = strFromU8(this.bytes.subarray(name, this.bytes.indexOf(0, name)), true);
        return Number(this.lookUp(text, result));
      },
      fd_write: (_file, vectors = 0, count = 0, written = 0) => {
        let total = 0;
        for (let at = vectors; at < vectors + 8 * count; at += 8) {
          const [start, length] = [
            this.view.getUint32(at, true),
            this.view.getUint32(at + 4, true),
          ];
          const room = Math.max(0, MAX_OUTPUT_BYTES - this.output.length);
          for (const byte of this.bytes.subarray(start, start + Math.min(length, room)))
            this.output.push(byte);
          total += length;
        }
        this.view.setUint32(written, total, true);
        return 0;
      },
      // An import first looks for a file.
      __syscall_stat64: () => -1,
    };
  }
}
