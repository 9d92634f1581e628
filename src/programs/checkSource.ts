/** Checks a program without running it, so that an editor can do so while the user types. */
import type { ProgramLanguage } from '../lib/programs/programLanguage';
import type { SourceCheck } from './interpreter';

export async function checkSource(source: string, language: ProgramLanguage): Promise<SourceCheck> {
  return language === 'python'
    ? (await import('./python/pythonInterpreter')).checkPython(source)
    : (await import('./javascript/checkJavaScript')).checkJavaScript(source);
}
