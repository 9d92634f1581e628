/** Computes the answers that former releases gave to a question. */
import { withFormerAlgorithm } from '../../scenario/versions/formerReleases';
import type { LoadedLessonScene } from '../readLesson';
import type { QuestionResponse } from '../types';
import { computeCorrectResponse } from './computeCorrectResponse';

export interface FormerResponse {
  /** The release's name, such as 0.2.0. */
  readonly release: string;
  readonly response: QuestionResponse;
}

/** Oldest first. A release whose run has no answer is left out. */
export function listFormerResponses(scene: LoadedLessonScene): readonly FormerResponse[] {
  return (scene.formerReleases ?? []).flatMap(({ name, revision }) => {
    const response = computeCorrectResponse(withFormerAlgorithm(scene, revision));
    return response === null ? [] : { release: name, response };
  });
}
