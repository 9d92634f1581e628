/** Reads the times of a ZIP archive's entries, which the library skips. */
import { strFromU8 } from 'fflate';

const DIRECTORY_END = 0x06054b50;
const DIRECTORY_ENTRY = 0x02014b50;
const UTF8_FLAG = 0x800;

const pad = (value: number): string => String(value).padStart(2, '0');

/** Returns times such as `2026-03-09 21:10`, by the names that the library gives the entries. */
export function readZipEntryTimes(bytes: Uint8Array): ReadonlyMap<string, string> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const read = (at: number): number => view.getUint16(at, true);
  const times = new Map<string, string>();
  let end = bytes.length - 22;
  while (end >= 0 && view.getUint32(end, true) !== DIRECTORY_END) end--;
  if (end < 0) return times;
  let at = view.getUint32(end + 16, true);
  // An entry has 46 bytes, a name, extra fields and a comment.
  while (at + 46 <= end && view.getUint32(at, true) === DIRECTORY_ENTRY) {
    const [time, date, nameEnd] = [read(at + 12), read(at + 14), at + 46 + read(at + 28)];
    times.set(
      strFromU8(bytes.subarray(at + 46, nameEnd), !(read(at + 8) & UTF8_FLAG)),
      `${1980 + (date >> 9)}-${pad((date >> 5) & 15)}-${pad(date & 31)} ${pad(time >> 11)}:${pad((time >> 5) & 63)}`,
    );
    at = nameEnd + read(at + 30) + read(at + 32);
  }
  return times;
}
