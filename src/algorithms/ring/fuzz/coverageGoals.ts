/**
 * Ring coverage goals that random fuzzing rarely reaches, each with a scenario that does reach it.
 */
import type { Sights } from '../../../fuzz/coverage/types';
import { askedTooLate } from './faultExperiments';

export const sights: Sights = {
  elsewhere: { 'rule:PI3': askedTooLate },
};
