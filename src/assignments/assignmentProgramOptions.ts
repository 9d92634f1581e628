/** The rules of an assignment that a scenario can hold. Loading this file does not load the sandbox. */
import type { ElectionPropertyId } from '../engine/protocol';
import type { ProgramOptions } from '../scenario/types';
import { isAssignmentProperty } from './assignmentProperties';
import type { Assignment } from './types';

export function getProgramOptions({ properties }: Assignment): ProgramOptions {
  return {
    properties: properties.filter((id): id is ElectionPropertyId => !isAssignmentProperty(id)),
    leadershipRule: properties.includes('oneLeaderPerTerm') ? 'majority' : 'component',
  };
}
