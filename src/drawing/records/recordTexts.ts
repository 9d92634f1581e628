/** Translates the texts of cards and panels, and fits them into their space. */
import type { RecordText } from '../../engine/protocol';
import type { StageViewOptions } from '../types';

export const formatRecordText = (
  text: RecordText | undefined,
  words: StageViewOptions['words'],
): string => (typeof text === 'object' ? words(text.key, text.values) : (text ?? ''));
