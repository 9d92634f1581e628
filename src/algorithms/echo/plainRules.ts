/** The rules of the echo election in plain words. */
import type { PlainRules } from '../../engine/protocol';

export const plainRules: PlainRules = {
  sets: {
    election: {
      rules: [
        {
          text: '**On start:** an initiator sends WAVE with its own ID to all neighbors.',
          ids: ['EE1'],
        },
        {
          text: '**On a first or higher WAVE:** forget the old wave. Take the sender as parent, count it, and send WAVE to all other neighbors.',
          ids: ['EE2'],
        },
        { text: '**On WAVE or ECHO of the current wave:** count the sender.', ids: ['EE4'] },
        { text: '**On a message of a lower wave:** discard it.', ids: ['EE3'] },
        {
          text: '**Once every neighbor is counted:** send ECHO with the wave’s ID to the parent. The wave’s initiator instead wins, and sends LEADER to its children.',
          ids: ['EE5', 'EE6'],
        },
        {
          text: '**On LEADER:** record the leader, and forward LEADER to the children: the neighbors that sent ECHO in this wave.',
          ids: ['EE7'],
        },
      ],
    },
  },
};
