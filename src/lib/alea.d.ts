/**
 * Types for seedrandom's `alea`, the only random generator used. It is imported by path to avoid
 * the package index, which seeds itself from the clock. Always pass a seed. `state: true` enables
 * `state()`, and a saved state resumes the sequence exactly.
 */
declare module 'seedrandom/lib/alea.js' {
  /** The generator's whole state, plain JSON: enough to resume it bit for bit. */
  export interface AleaState {
    c: number;
    s0: number;
    s1: number;
    s2: number;
  }

  export interface AleaOptions {
    /** `true` enables `state()`. A saved state resumes from that state and ignores the seed. */
    readonly state?: true | Readonly<AleaState>;
  }

  export interface Alea {
    /** Returns the next number in [0, 1), with 32 random bits. */
    (): number;
    /** Returns the next number in [0, 1), with 53 random bits. Uses two draws. */
    double(): number;
    /** The next signed 32-bit integer. Takes one draw. */
    int32(): number;
    quick(): number;
    /**
     * Returns a copy of the state. Available only if the generator was created with the `state`
     * option.
     */
    state(): AleaState;
  }

  const alea: (seed: string, options?: AleaOptions) => Alea;
  export default alea;
}
