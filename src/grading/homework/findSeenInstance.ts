/** Finds the runs that a student saw, if the homework was edited after it was handed out. */
import type { LoadedLesson } from '../../lessons/readLesson';
import type { HomeworkSubmission } from '../../lessons/submission';
import { hashRun } from '../../lessons/templates/instanceIdentity';
import { findMismatchedScenes } from './scoreSubmission';
import type { InstanceScene, StudentInstance } from './studentInstance';
import { createStudentInstance } from './studentInstance';

const hasSameColumns = ({ scene: a }: InstanceScene, { scene: b }: InstanceScene): boolean =>
  !a.ask === !b.ask && !a.task === !b.task;

function withPointsOf({ questionId, scene }: InstanceScene, earlier: InstanceScene): InstanceScene {
  const { ask, task } = earlier.scene;
  return {
    ...earlier,
    questionId,
    scene: {
      ...earlier.scene,
      ...(ask && { ask: { ...ask, points: scene.ask?.points ?? 1 } }),
      ...(task && { task: { ...task, points: scene.task?.points ?? 1 } }),
    },
  };
}

/** Replaces each scene that the submission does not match by the one that it matches in `handedOut`. */
export async function findSeenInstance(
  submission: HomeworkSubmission,
  current: StudentInstance,
  handedOut: readonly LoadedLesson[],
): Promise<StudentInstance> {
  let instance = current;
  for (const version of handedOut) {
    const mismatched = findMismatchedScenes(submission, instance);
    if (mismatched.length === 0) break;
    const earlier = await createStudentInstance(version, submission.studentId);
    // A version without answers explains no submission, which then keeps its flag.
    if (!earlier.ok) continue;
    const unseen = findMismatchedScenes(submission, earlier.value);
    instance = instance.map((scene) => {
      const seen = earlier.value.find(({ questionId }) => questionId === scene.questionId);
      if (seen === undefined || unseen.includes(seen) || !mismatched.includes(scene)) return scene;
      // If only the computed answer differs, the author has corrected the key, and the correction counts.
      const fits = hasSameColumns(seen, scene) && hashRun(seen) !== hashRun(scene);
      return fits ? withPointsOf(scene, seen) : scene;
    });
  }
  return instance;
}
