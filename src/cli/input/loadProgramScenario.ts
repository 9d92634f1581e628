/** Builds the scenario for a program that is given on the command line. */
import type { ProgramLanguage } from '../../lib/programs/programLanguage';
import { MAX_DOCUMENT_INTEGER, MAX_NODES } from '../../scenario/limits';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import type { LoadedScenario } from '../../scenario/loadScenario';
import { PROGRAM_ALGORITHM_ID, getLanguageKey } from '../../scenario/programPolicy';
import type { Result } from '../../scenario/types';
import { createUsageError } from '../exitCodesAndErrors';

/** Parses `--nodes`: a count, or a list of IDs. */
function parseNodes(text: string): number | number[] {
  const numbers = text.split(',').map((item) => (/^\s*\d+\s*$/.test(item) ? Number(item) : NaN));
  const [count = NaN] = numbers;
  if (numbers.length === 1 && count >= 1 && count <= MAX_NODES) return count;
  const areIds =
    numbers.every((id) => id <= MAX_DOCUMENT_INTEGER) && new Set(numbers).size === numbers.length;
  if (numbers.length > 1 && numbers.length <= MAX_NODES && areIds) return numbers;
  throw createUsageError(
    `--nodes must be a number from 1 to ${MAX_NODES}, or a list of different IDs such as 3,17,5, but got '${text}'.`,
  );
}

/** The scenario has no faults. A ring gets FIFO channels, which ring algorithms assume. */
export async function loadProgramScenario(
  program: string,
  language: ProgramLanguage,
  nodes = '5',
): Promise<Result<LoadedScenario>> {
  const document = {
    v: 2,
    algorithm: PROGRAM_ALGORITHM_ID,
    ...getLanguageKey(language),
    program,
    nodes: parseNodes(nodes),
  };
  const loaded = await loadScenarioDocument(document, 'link');
  if (!loaded.ok || loaded.value.algorithm.presentation.layout !== 'ring') return loaded;
  return loadScenarioDocument({ ...document, network: { fifo: true } }, 'link');
}
