/** The formulas that can be plotted, and the sets of them that the dialog offers. */
import { listPlottedFormulas } from '../../../experiments/formulaSweep';
import { groupBy } from '../../../lib/collections/groupBy';
import {
  findDefinition,
  findExerciseDefinition,
  listExerciseAlgorithms,
} from '../../../scenario/exercise/definitions';
import type { PlottedFormula, Scenario } from '../../../scenario/types';

export interface FormulaLine {
  /** The algorithm's ID, followed by the variant if it has any, as in `ring/peterson`. */
  readonly source: string;
  readonly name: string;
  /** Supplies the conventions and the kind of topology. */
  readonly scenario: Scenario;
  readonly formula: PlottedFormula;
  /** The formula's index in `listPlottedFormulas`. */
  readonly index: number;
}

const PRESET_SOURCES: { readonly [preset: string]: readonly string[] } = {
  classic: ['bully/textbook', 'ring/chang-roberts', 'paxos/single', 'raft'],
  rings: ['ring/chang-roberts', 'ring/hirschberg-sinclair', 'ring/peterson', 'franklin'],
  networks: ['floodmax', 'echo', 'tree', 'wireless'],
};

/** Lists the formulas of every algorithm. An open scenario replaces the default settings of its algorithm. */
export function listFormulaLines(open: readonly Scenario[]): readonly FormulaLine[] {
  return listExerciseAlgorithms().flatMap(({ id, entry, variants }) => {
    const plotted = (variants.length > 0 ? variants : [null]).filter(
      (variant) => findExerciseDefinition(id, variant)?.getFormulas,
    );
    return plotted.flatMap((variant) => {
      const definition = findExerciseDefinition(id, variant);
      const own = open.filter((one) => findDefinition(one) === definition);
      const plain: Scenario = {
        v: 2,
        algorithm: id,
        nodes: 5,
        ...(variant === null ? entry.params && { params: entry.params } : { params: { variant } }),
      };
      // A label may continue with an alias or an explanation.
      const label = plotted.length > 1 ? definition?.variantLabel?.split(/:| \(/)[0] : undefined;
      const source = variant === null ? id : `${id}/${variant}`;
      const lines = (own.length > 0 ? own : [plain]).flatMap((scenario) =>
        listPlottedFormulas(scenario).map((formula, index): FormulaLine => ({
          source,
          name: label ?? entry.name,
          scenario,
          formula,
          index,
        })),
      );
      // Compared clusters of one algorithm usually have the same formulas.
      return [...groupBy(lines, ({ formula }) => JSON.stringify(formula)).values()].flatMap(
        (same) => same.slice(0, 1),
      );
    });
  });
}

/** Keeps each scenario's most expensive election, without pings, which algorithms list last apart from the average. */
const keepCostliest = (lines: readonly FormulaLine[]): readonly FormulaLine[] =>
  [...groupBy(lines, ({ scenario }) => scenario).values()].flatMap(
    (own) => own.findLast(({ formula }) => formula.case !== 'average') ?? [],
  );

export interface FormulaPreset {
  readonly id: string;
  readonly lines: readonly FormulaLine[];
}

/** The first preset is for the open scenarios, if they have formulas. A single algorithm shows all its cases. */
export function listFormulaPresets(
  all: readonly FormulaLine[],
  open: readonly Scenario[],
): readonly FormulaPreset[] {
  const own = open.flatMap((one) => all.filter(({ scenario }) => scenario === one));
  const costliest = keepCostliest(own);
  return [
    { id: 'open', lines: costliest.length > 1 ? costliest : own },
    ...Object.entries(PRESET_SOURCES).map(([id, sources]) => ({
      id,
      lines: keepCostliest(sources.flatMap((one) => all.filter(({ source }) => source === one))),
    })),
  ].filter(({ lines }) => lines.length > 0);
}
