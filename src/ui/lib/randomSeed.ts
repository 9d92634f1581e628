/** Generates the seed of a new run. */

/** Generates a random six-digit seed, which is short enough to say aloud. */
export function generateSeed(): string {
  const [word] = crypto.getRandomValues(new Uint32Array(1));
  return String((word ?? 0) % 1_000_000);
}
