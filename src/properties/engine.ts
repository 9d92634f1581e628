/**
 * Engine self-checks that run with every algorithm: E1 to E6, E11 and E12. The others cannot be
 * checked in a single run and have their own tests: handler purity (E7), independent random streams
 * (E8), equal hashes (E9) and rule conditions (E10).
 */
import { cleanRestart } from './engine/crashes';
import { closedDoors, conservation, oneSend } from './engine/mail';
import { heldBack } from './engine/holds';
import { keptOrder, orderedTime } from './engine/order';
import { heldBreath } from './engine/pauses';
import type { Property } from './types';

export const properties: readonly Property[] = [
  orderedTime,
  oneSend,
  conservation,
  closedDoors,
  cleanRestart,
  keptOrder,
  heldBreath,
  heldBack,
];
