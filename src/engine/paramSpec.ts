/** The type with which an algorithm declares its parameters. Re-exported by the protocol module. */
import type { Json } from './protocol';

/**
 * Metadata for one parameter, used by the settings form, the `describe` subcommand and validation.
 */
export interface ParamSpec {
  readonly name: string;
  readonly unit: 'ms' | 'count' | 'ratio' | 'flag' | 'choice' | 'text';
  /**
   * `range`: [lo, hi] or one number; `choice`: one of `choices`; `choiceOrNodes`: one of them or a list of
   * nodes; `numbers`: a list of at least one number.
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
   * A sample value for forms and tests. If the default is null, this value enables the parameter.
   * For a count, it exercises different behavior, such as several servers instead of one.
   */
  readonly typical?: Json;
  /**
   * The value that random trials nearly always use instead of the default, when the default is so
   * long relative to other timeouts that a run would contain only heartbeats.
   */
  readonly trial?: Json;
  /** May be changed during a run by the `set` command. */
  readonly live?: boolean;
  /** Rarely changed, so Settings lists it under "Advanced". */
  readonly advanced?: boolean;
  /** Citation for the default value, such as a paper or a real system's source code. */
  readonly source: string;
  /**
   * Key of a one-line explanation in the presentation's texts. The parameter's label has the key
   * `<help>.label`, and the label of a choice `<help>.<choice>`.
   */
  readonly help: string;
}
