/** Reads rosters from workbooks. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { writeOds } from 'hucre/ods';
import { writeXlsx } from 'hucre/xlsx';
import { expect, it } from 'vitest';
import { openRosterFile } from './rosterFile';

async function read(bytes: Uint8Array): Promise<string[]> {
  const roster = await openRosterFile(bytes);
  if (!roster.ok) return roster.problems.map(({ problem }) => problem);
  const students = roster.value.students.map(({ id, name }) => `${id} ${name}`);
  return [...students, ...(roster.notes ?? []).map(({ problem }) => problem)];
}

const HEADER = ['Student ID', 'Name'];

it.each([writeXlsx, writeOds])('finds the sheet with the students %#', async (write) => {
  const sheets = [
    { name: 'Cover', rows: [['Distributed Systems'], ['Autumn'], ['Main hall']] },
    { name: 'Class', rows: [HEADER, [202600000001, 'Ray, "Mo"'], [], ['007', 'Zoë\nEk']] },
  ];
  expect(await read(await write({ sheets }))).toEqual([
    '202600000001 Ray, "Mo"',
    '007 Zoë Ek',
    'Only the sheet "Class" was read, and not "Cover".',
  ]);
});

it('keeps the zeros of a number format, and ignores hidden sheets', async () => {
  const cells = new Map([['1,0', { value: 42, style: { numFmt: '00000' } }]]);
  const sheets = [
    { name: 'Old', hidden: true, rows: [HEADER, ['s1', 'Li Wei']] },
    { name: 'New', rows: [HEADER, [42, 'Mo Ray']], cells },
  ];
  expect(await read(await writeXlsx({ sheets }))).toEqual(['00042 Mo Ray']);
});

it('reads CSV lines in one column, and the table of a web page', async () => {
  const sheets = [{ name: 'A', rows: [['Student ID,Name'], ['s1,"Ray, Mo"']] }];
  expect(await read(await writeXlsx({ sheets }))).toEqual(['s1 Ray, Mo']);
  const page = '<table><tr><th>Student ID<th>Name<tr><td>s1<td><a href="/u/1">Mo Ray</a></table>';
  expect(await read(strToU8(page))).toEqual(['s1 Mo Ray']);
});

it('ignores padding, and decimals after an ID', async () => {
  expect(await read(strToU8('Student ID,Name\n4711.0,Mo Ray\0\0'))).toEqual(['4711 Mo Ray']);
});

it('ignores a formatted cell in the last row', async () => {
  const parts = unzipSync(
    await writeXlsx({ sheets: [{ name: 'A', rows: [HEADER, ['s1', 'Mo']] }] }),
  );
  const path = 'xl/worksheets/sheet1.xml';
  const row = '<row r="1048576"><c r="Z1048576" s="0"/></row>';
  parts[path] = strToU8(strFromU8(parts[path]!).replace('</sheetData>', `${row}$&`));
  expect(await read(zipSync(parts))).toEqual(['s1 Mo']);
});

it('refuses another kind of archive, and one that declares too much content', async () => {
  const zip = zipSync({ 'a.xml': strToU8('<a/>') });
  expect((await read(zip)).join()).toContain('not an Excel or OpenDocument workbook');
  const view = new DataView(zip.buffer);
  const directoryAt = view.getUint32(zip.length - 6, true);
  view.setUint32(directoryAt + 24, 2 ** 30, true);
  expect((await read(zip)).join()).toContain('larger than 32 MiB');
});
