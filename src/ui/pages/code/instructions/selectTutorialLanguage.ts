/** The tutorial's file has both languages, and the page shows one. */
import { translateApiNames } from '../../../../lib/programs/programApiNames';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';

const OTHER = { javascript: ['Python', 'python'], python: ['JavaScript', 'js'] } as const;

/** Removes the other language's sections and code. The shared text uses JavaScript's names, also for variables and timers. */
export function selectTutorialLanguage(text: string, language: ProgramLanguage): string {
  const [name, fence] = OTHER[language];
  const own = text
    .replaceAll('\r\n', '\n')
    .replace(/^This file shows both languages[^]*?\n\n/m, '')
    .replace(new RegExp(`^### In ${name}\\n[^]*?(?=^##+ )`, 'm'), '')
    .replaceAll(new RegExp(`^\`\`\`${fence}\\n[^]*?^\`\`\`\\n\\n?`, 'gm'), '');
  if (language === 'javascript') return own;
  return translateApiNames(own, language)
    .replaceAll(/(?<=`[a-z]+)[A-Z](?=[a-z]+`)/g, (letter) => `_${letter.toLowerCase()}`)
    .replaceAll('`from`', '`sender`');
}
