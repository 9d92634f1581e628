/** Reads the cells of an Excel or OpenDocument workbook. The library is large, so import this lazily. */
import { unzipSync, zipSync } from 'fflate';
import type { Sheet, Workbook } from 'hucre';
import { formatValue, readOds, readXls, readXlsb, readXlsx } from 'hucre';
import type { Result } from '../../scenario/types';
import { failWithProblem } from '../../scenario/validation/validationProblems';
import { MAX_ANSWERS_FILE_BYTES } from '../../lessons/limits';

export interface SheetCells {
  readonly name: string;
  readonly rows: readonly (readonly string[])[];
  readonly merges?: Sheet['merges'];
}

/** Formatting can extend a sheet to a million rows. This is far more than the largest class. */
const READ_RANGE = 'A1:ZZ20000';

/** A number format that is part of an ID, such as `0000000` or `"s"00000`. */
const ID_FORMAT = /^[^.,#%]*00$/;

function formatSheet({ rows, cells }: Sheet): string[][] {
  return rows.map((row, y) =>
    row
      .slice(0, row.findLastIndex((value) => value !== null && value !== '') + 1)
      .map((value, x) => {
        if (typeof value === 'object' && value !== null)
          return formatValue(value, 'yyyy-mm-dd hh:mm');
        const format = cells?.get(`${y},${x}`)?.style?.numFmt ?? '';
        return typeof value === 'number' && ID_FORMAT.test(format)
          ? formatValue(value, format)
          : String(value ?? '');
      }),
  );
}

/** Returns null if the content is too large. The library's own limit is 2 GiB, so it gets the parts uncompressed. */
async function readZippedWorkbook(bytes: Uint8Array): Promise<Workbook | null> {
  let bytesLeft = MAX_ANSWERS_FILE_BYTES;
  const parts = unzipSync(bytes, {
    filter: ({ size, originalSize }) => (bytesLeft -= Math.max(size, originalSize)) >= 0,
  });
  if (bytesLeft < 0) return null;
  const read = 'content.xml' in parts ? readOds : 'xl/workbook.bin' in parts ? readXlsb : readXlsx;
  return read(zipSync(parts, { level: 0 }), { readStyles: true, range: READ_RANGE });
}

/** Returns the visible sheets that are not empty. Only `.xls` files and encrypted ones are not zipped. */
export async function readWorkbook(
  bytes: Uint8Array,
  isZipped: boolean,
): Promise<Result<SheetCells[]>> {
  let workbook: Workbook | null;
  try {
    workbook = await (isZipped ? readZippedWorkbook(bytes) : readXls(bytes));
  } catch {
    const problem =
      'The file is damaged, has a password, or is not an Excel or OpenDocument workbook.';
    return failWithProblem('', problem, 'Open it, and save the table as CSV.');
  }
  if (workbook === null) {
    const problem = `The workbook's content is larger than ${MAX_ANSWERS_FILE_BYTES / 1024 / 1024} MiB.`;
    return failWithProblem('', problem, 'Save the sheet as CSV.');
  }
  const sheets = workbook.sheets
    .filter(({ hidden, veryHidden }) => !hidden && !veryHidden)
    .map((sheet) => ({ name: sheet.name, rows: formatSheet(sheet), merges: sheet.merges }));
  return { ok: true, value: sheets.filter(({ rows }) => rows.some((row) => row.length > 0)) };
}
