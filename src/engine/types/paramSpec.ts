/** The type with which an algorithm declares its parameters. */
import type { Json } from './valueTypes';

/**
 * Metadata for one parameter, used by the settings form, the `describe` subcommand and validation.
 */
export interface ParamSpec {
  readonly name: string;
  readonly unit: 'ms' | 'count' | 'ratio' | 'flag' | 'choice' | 'text';
  /**
   * The kind of value that the parameter accepts. `range` is [lo, hi] or one number. `choice` is
   * one of `choices`. `choiceOrNodes` also accepts a list of nodes. `numbers` is a list of
   * numbers, which may be empty only if its default is.
   */
  readonly shape:
    | 'number'
    | 'range'
    | 'flag'
    | 'choice'
    | 'numberOrNull'
    | 'choiceOrNodes'
    | 'numbers';
  readonly default: Json;
  readonly min?: number;
  readonly max?: number;
  readonly choices?: readonly string[];
  /**
   * An example value for forms and tests. It turns on a parameter whose default is null, or changes
   * a count, such as from one server to several.
   */
  readonly typical?: Json;
  /**
   * The value that fuzz tests usually use instead of the default. Set it if the default is so long
   * that a test run would contain only heartbeats.
   */
  readonly trial?: Json;
  /** True if other values reproduce a known defect or another source. Fuzz tests then keep the default. */
  readonly reproducesDefect?: boolean;
  /** True if the choices are equally correct. Fuzz tests draw them from a separate random stream. */
  readonly isConvention?: boolean;
  /** True if a `set` command may change the parameter during a run. */
  readonly live?: boolean;
  /**
   * True if candidates may have different values. Unless the parameter is also `live`, a node's
   * value can change only while that node is down.
   */
  readonly perNode?: boolean;
  /** True if What if? offers this timeout. Of several, it takes the first that is turned on. */
  readonly isMainTimeout?: boolean;
  /** True if the Settings form lists the parameter under "Advanced". */
  readonly advanced?: boolean;
  /** Citation for the default value, such as a paper or a real system's source code. */
  readonly source: string;
  /**
   * The translation key of the parameter's help text. Its label uses the key `<help>.label`, and
   * each choice uses `<help>.<choice>`.
   */
  readonly help: string;
}

/**
 * Published measurements to compare with a sweep over one parameter. An algorithm exports them as
 * `publishedCurves` from `presentation/publishedCurves.ts`.
 */
export interface PublishedCurve {
  readonly param: string;
  readonly measure: 'outageMs';
  /** The ID of the algorithm's library scenario that has the measured setup. The curve is valid for no other. */
  readonly scenarioId: string;
  /** Where the curve was published, as a phrase. */
  readonly source: string;
  /** The measured `value` for each value of the parameter. */
  readonly points: readonly { readonly at: Json; readonly value: number }[];
}
