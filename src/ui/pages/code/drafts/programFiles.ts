/** Opens and downloads programs as files. */
import i18next from 'i18next';
import { decodeProgramFile } from '../../../../assignments/decodeProgramFile';
import { needsTypeScript } from '../../../../programs/javascript/transpileProgram';
import { MAX_PROGRAM_CODE_POINTS } from '../../../../scenario/limits';
import { downloadText } from '../../../lib/download';
import { readUploadedFile } from '../../../state/persistence/readUploadedFile';
import { storedPrograms } from '../../../state/programs/storedPrograms';
import { showNotice } from '../../../state/stores/noticeStore';
import {
  DEFAULT_NAME,
  draftStore,
  getDraftLanguage,
  nameForLanguage,
  openSource,
} from './draftStore';

/** The name of a program that came without one. */
const SHARED_STEM = 'shared-program';
export const SHARED_NAME = `${SHARED_STEM}.js`;

export const isSharedName = (name: string): boolean => name.startsWith(SHARED_STEM);

async function readProgramFile(file: File): Promise<string> {
  const text = await readUploadedFile(file, decodeProgramFile);
  if (!text.ok) throw new Error(text.problems.map(({ problem }) => problem).join(' '));
  if (text.value.length <= MAX_PROGRAM_CODE_POINTS) return text.value;
  throw new Error(i18next.t('editor.tooLong', { limit: MAX_PROGRAM_CODE_POINTS }));
}

/** Shows a file or source text as a draft, without running it. */
export async function openProgram(program: File | string): Promise<void> {
  if (typeof program === 'string') return openSource(SHARED_NAME, program);
  try {
    openSource(program.name, await readProgramFile(program));
  } catch (error) {
    const values = { name: program.name, why: (error as Error).message };
    showNotice({ key: 'editor.fileFailed', values, tone: 'alert', way: null });
  }
}

export function downloadDraft(): void {
  const { draft } = draftStore.getState();
  const { id, name, source } = draft;
  const language = getDraftLanguage(draft);
  const file = nameForLanguage(name.trim() || DEFAULT_NAME, language);
  const isTypeScript = language === 'javascript' && needsTypeScript(source);
  downloadText(isTypeScript ? file.replace(/js$/, 'ts') : file, source, 'text/plain');
  storedPrograms.at(id).markExported();
}
