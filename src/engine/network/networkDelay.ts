/**
 * Samples one-way network delays. Each distribution uses one random draw and integer arithmetic, so
 * the same seed gives the same delays in every browser. Distributions are quantile tables rather
 * than formulas, because logarithms and exponentials differ in their last bits between JavaScript
 * engines.
 */
import type { Micros } from '../protocol';
import type { NetworkDelaySpec } from '../types/runSpec';

/**
 * Quantiles of the normal distribution in steps of 1/256. The first and last are taken at 1/1024
 * and 1023/1024. Values are scaled so that the median is 0 and the 99th percentile is 65,536.
 */
// prettier-ignore
const NORMAL_QUANTILES: readonly number[] = [
  -87254, -74937, -68106, -63842, -60677, -58132, -55988, -54127, -52475, -50987, -49628, -48376,
  -47213, -46125, -45102, -44135, -43218, -42344, -41509, -40709, -39941, -39201, -38488, -37798,
  -37130, -36482, -35853, -35242, -34647, -34066, -33500, -32947, -32407, -31878, -31360, -30853,
  -30355, -29867, -29387, -28916, -28453, -27997, -27549, -27107, -26672, -26243, -25820, -25403,
  -24992, -24586, -24185, -23788, -23396, -23009, -22626, -22248, -21873, -21502, -21134, -20771,
  -20410, -20053, -19700, -19349, -19001, -18656, -18314, -17975, -17638, -17304, -16972, -16642,
  -16315, -15990, -15667, -15346, -15027, -14710, -14395, -14081, -13769, -13459, -13151, -12844,
  -12539, -12235, -11933, -11632, -11332, -11033, -10736, -10440, -10145, -9852, -9559, -9267,
  -8976, -8687, -8398, -8110, -7823, -7537, -7251, -6966, -6682, -6399, -6116, -5834, -5553,
  -5272, -4991, -4711, -4432, -4153, -3874, -3596, -3318, -3040, -2763, -2486, -2209, -1932,
  -1656, -1380, -1104, -828, -552, -276, 0, 276, 552, 828, 1104, 1380, 1656, 1932, 2209, 2486,
  2763, 3040, 3318, 3596, 3874, 4153, 4432, 4711, 4991, 5272, 5553, 5834, 6116, 6399, 6682, 6966,
  7251, 7537, 7823, 8110, 8398, 8687, 8976, 9267, 9559, 9852, 10145, 10440, 10736, 11033, 11332,
  11632, 11933, 12235, 12539, 12844, 13151, 13459, 13769, 14081, 14395, 14710, 15027, 15346,
  15667, 15990, 16315, 16642, 16972, 17304, 17638, 17975, 18314, 18656, 19001, 19349, 19700,
  20053, 20410, 20771, 21134, 21502, 21873, 22248, 22626, 23009, 23396, 23788, 24185, 24586,
  24992, 25403, 25820, 26243, 26672, 27107, 27549, 27997, 28453, 28916, 29387, 29867, 30355,
  30853, 31360, 31878, 32407, 32947, 33500, 34066, 34647, 35242, 35853, 36482, 37130, 37798,
  38488, 39201, 39941, 40709, 41509, 42344, 43218, 44135, 45102, 46125, 47213, 48376, 49628,
  50987, 52475, 54127, 55988, 58132, 60677, 63842, 68106, 74937, 87254,
];

/**
 * Quantiles of a log-normal distribution with sigma 1 (a long right tail), scaled like
 * `NORMAL_QUANTILES`.
 */
// prettier-ignore
const LONG_TAIL_QUANTILES: readonly number[] = [
  -6772, -6596, -6460, -6357, -6269, -6192, -6120, -6054, -5991, -5931, -5874, -5819, -5765,
  -5713, -5662, -5612, -5563, -5515, -5467, -5420, -5374, -5328, -5283, -5238, -5194, -5150,
  -5106, -5062, -5019, -4976, -4933, -4890, -4847, -4805, -4762, -4720, -4678, -4636, -4593,
  -4551, -4509, -4467, -4425, -4383, -4341, -4298, -4256, -4214, -4171, -4129, -4087, -4044,
  -4001, -3958, -3916, -3873, -3829, -3786, -3743, -3699, -3656, -3612, -3568, -3524, -3479,
  -3435, -3390, -3345, -3300, -3255, -3209, -3164, -3118, -3072, -3025, -2979, -2932, -2885,
  -2838, -2790, -2742, -2694, -2645, -2597, -2548, -2499, -2449, -2399, -2349, -2298, -2248,
  -2196, -2145, -2093, -2041, -1988, -1935, -1882, -1828, -1774, -1720, -1665, -1609, -1554,
  -1498, -1441, -1384, -1327, -1269, -1210, -1152, -1092, -1032, -972, -911, -850, -788, -726,
  -663, -599, -535, -470, -405, -339, -272, -205, -138, -69, 0, 70, 140, 211, 283, 356, 429, 504,
  579, 654, 731, 808, 886, 966, 1046, 1126, 1208, 1291, 1375, 1459, 1545, 1632, 1720, 1809, 1899,
  1990, 2082, 2175, 2270, 2366, 2463, 2562, 2661, 2763, 2865, 2969, 3075, 3182, 3290, 3400, 3512,
  3625, 3741, 3857, 3976, 4097, 4219, 4344, 4470, 4599, 4730, 4863, 4998, 5136, 5276, 5419, 5564,
  5712, 5862, 6016, 6172, 6332, 6495, 6661, 6830, 7003, 7180, 7360, 7544, 7733, 7925, 8122, 8324,
  8531, 8742, 8959, 9181, 9409, 9643, 9883, 10129, 10383, 10643, 10911, 11187, 11472, 11765,
  12068, 12380, 12703, 13037, 13382, 13740, 14112, 14497, 14898, 15314, 15748, 16201, 16674,
  17169, 17687, 18231, 18802, 19404, 20040, 20713, 21426, 22185, 22994, 23861, 24792, 25796,
  26885, 28071, 29372, 30808, 32405, 34200, 36240, 38591, 41349, 44658, 48750, 54030, 61298,
  72472, 94308, 149912,
];

/**
 * Returns the quantile at `fraction` in [0, 1), interpolating linearly between two table entries.
 */
function interpolateQuantile(table: readonly number[], fraction: number): number {
  const position = fraction * 256;
  const index = Math.floor(position);
  const low = table[index] as number;
  const high = table[index + 1] as number;
  return low + (high - low) * (position - index);
}

/** Maps a random number in [0, 1) to a delay in microseconds. */
export function sampleNetworkDelay(spec: NetworkDelaySpec, draw: number): Micros {
  switch (spec.dist) {
    case 'fixed':
      return spec.us;
    case 'uniform':
      return spec.loUs + Math.floor(draw * (spec.hiUs - spec.loUs + 1));
    case 'normal':
    case 'longTail': {
      const table = spec.dist === 'normal' ? NORMAL_QUANTILES : LONG_TAIL_QUANTILES;
      const spread = (spec.p99Us - spec.p50Us) * interpolateQuantile(table, draw);
      return Math.max(spec.minUs, spec.p50Us + Math.floor(spread / 65536));
    }
  }
}

/** Returns the minimum, median (as `mean`) and maximum delay of a distribution, in microseconds. */
export function getNetworkDelayBounds(spec: NetworkDelaySpec): {
  min: Micros;
  mean: Micros;
  max: Micros;
} {
  switch (spec.dist) {
    case 'fixed':
      return { min: spec.us, mean: spec.us, max: spec.us };
    case 'uniform':
      return { min: spec.loUs, mean: Math.floor((spec.loUs + spec.hiUs) / 2), max: spec.hiUs };
    case 'normal':
    case 'longTail':
      return {
        min: sampleNetworkDelay(spec, 0),
        mean: spec.p50Us,
        max: sampleNetworkDelay(spec, 4294967295 / 4294967296),
      };
  }
}
