/** The memory of one CPython instance: static data, the C stack, and the heap. It undoes an event by restoring the pages that changed. */
import { strFromU8, strToU8 } from 'fflate';
import { PROGRAM_LIMITS } from '../limits';

export type MemoryExports = {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): number };
  malloc(size: number): number;
  sbrk(increment: number): number;
} & Readonly<Record<'__stack_low' | '__stack_high' | 'dirty_map' | 'page_bits', { value: number }>>;

const WASM_PAGE_BYTES = 65_536;
/** A store marks only the page of its first byte, but can reach this far into the next. */
const OVERLAP_BYTES = 7;

export class PythonMemory {
  readonly heapStart: number;
  private readonly dataEnd: number;
  private readonly pageBits: number;
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  /** One byte for each page, which the binary sets when it writes there. */
  private readonly marks: Uint8Array;
  /** The same marks, for skipping four at a time. */
  private readonly markWords: Int32Array;
  private savedEnd = 0;
  /** Copies of the pages that differ from the image, and views of the image, which are created on first use. */
  private readonly savedPages: (Uint8Array | undefined)[] = [];

  /** `image` lacks the C stack. */
  constructor(
    private readonly exports: MemoryExports,
    private readonly image: Uint8Array,
  ) {
    const { memory, dirty_map: map } = exports;
    this.dataEnd = exports.__stack_low.value;
    this.heapStart = exports.__stack_high.value;
    this.pageBits = exports.page_bits.value;
    const size = PROGRAM_LIMITS.memoryMiB * 1024 * 1024;
    memory.grow(Math.ceil((size - memory.buffer.byteLength) / WASM_PAGE_BYTES));
    this.bytes = new Uint8Array(memory.buffer);
    this.view = new DataView(memory.buffer);
    this.marks = new Uint8Array(memory.buffer, map.value, this.bytes.length >>> this.pageBits);
    this.markWords = new Int32Array(memory.buffer, map.value, this.marks.length / 4);
    this.bytes.set(image.subarray(0, this.dataEnd));
    this.bytes.set(image.subarray(this.dataEnd), this.heapStart);
  }

  /** Makes the present contents those that `restore` brings back. */
  save(): void {
    const { bytes, marks, pageBits, dataEnd, heapStart, savedPages } = this;
    const imageEnd = this.image.length + heapStart - dataEnd;
    this.savedEnd = Math.min(Math.max(heapStart, this.exports.sbrk(0)), bytes.length);
    const size = (1 << pageBits) + OVERLAP_BYTES;
    const changed: number[] = [];
    savedPages.length = (this.savedEnd >>> pageBits) + 4;
    for (let page = 0; page < savedPages.length; page++) {
      const isMarked = marks[page - 1] || marks[page] || marks[page + 1];
      if (isMarked || (page << pageBits) + size > imageEnd) changed.push(page);
    }
    // The copies share a buffer, because allocating thousands takes tenths of a second.
    const copies = new Uint8Array(changed.length * size);
    for (const [index, page] of changed.entries()) {
      const contents = bytes.subarray(page << pageBits, (page << pageBits) + size);
      copies.set(contents, index * size);
      savedPages[page] = copies.subarray(index * size, index * size + contents.length);
    }
    this.marks.fill(0);
  }

  /** What lies beyond the saved heap becomes unallocated again. */
  restore(): void {
    this.restoreRange(0, this.dataEnd, 0);
    this.restoreRange(this.heapStart, this.savedEnd, this.heapStart - this.dataEnd);
  }

  /** Erases the saved program. Afterwards, only a new `PythonMemory` may use the memory. */
  clear(): void {
    this.bytes.fill(0, 0, this.savedEnd);
  }

  /** Returns a function that brings back the present contents, after a `restore`. */
  capture(): () => void {
    const { bytes, marks, pageBits, savedEnd } = this;
    const copy = (from: number, to: number) => [from, bytes.slice(from, to)] as const;
    const parts = [copy(savedEnd, this.exports.sbrk(0))];
    for (let page = 0; page << pageBits < savedEnd; page++) {
      const [start, end] = [page << pageBits, (page + 1) << pageBits];
      const isStack = start >= this.dataEnd && end <= this.heapStart;
      if (marks[page] !== 0 && !isStack) parts.push(copy(start, end + OVERLAP_BYTES));
    }
    return () => {
      for (const [start, part] of parts) {
        bytes.set(part, start);
        marks[start >>> pageBits] = 1;
      }
    };
  }

  readWord(address: number): number {
    return this.view.getUint32(address, true);
  }

  readText(start: number, end = this.bytes.indexOf(0, start)): string {
    return strFromU8(this.bytes.subarray(start, end));
  }

  /** The host must write only through this, so that its changes are undone too. */
  write(address: number, { buffer, byteOffset, byteLength }: ArrayBufferView): void {
    this.bytes.set(new Uint8Array(buffer, byteOffset, byteLength), address);
    this.marks.fill(1, address >>> this.pageBits, ((address + byteLength) >>> this.pageBits) + 1);
  }

  /** Returns the address of a new C string. */
  addText(text: string): number {
    const encoded = strToU8(`${text}\0`);
    const address = this.exports.malloc(encoded.length);
    this.write(address, encoded);
    return address;
  }

  /** The range lies `shift` bytes earlier in the image. */
  private restoreRange(start: number, end: number, shift: number): void {
    const { bytes, marks, markWords, image, savedPages, pageBits } = this;
    for (
      let word = start >>> (pageBits + 2), last = (end - 1) >>> (pageBits + 2);
      word <= last;
      word++
    ) {
      if (markWords[word] === 0) continue;
      for (let page = 4 * word; page < 4 * word + 4; page++) {
        if (marks[page] === 0) continue;
        const at = page << pageBits;
        bytes.set(
          (savedPages[page] ??= image.subarray(
            at - shift,
            at - shift + (1 << pageBits) + OVERLAP_BYTES,
          )),
          at,
        );
      }
      markWords[word] = 0;
    }
  }
}
