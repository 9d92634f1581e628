/** The page's program policy: a program runs only after the user has agreed, and after a worker has tried it. */
import { failWithProgramError, refuseProgram } from '../../../scenario/programPolicy';
import type { ProgramPolicy } from '../../../scenario/programPolicy';
import { approveProgram, isProgramApproved } from '../../state/programs/approvedPrograms';
import { tryProgram } from '../../state/programs/tryProgram';
import { askForConsent } from './ConsentDialog';

/** A comparison or a lesson loads several runs at once, often of the same program, so questions are queued. */
let lastQuestion: Promise<unknown> = Promise.resolve();
const openQuestions = new Map<string, Promise<boolean>>();

function getConsent(source: string): Promise<boolean> {
  let question = openQuestions.get(source);
  if (question === undefined) {
    question = lastQuestion
      .then(() => askForConsent(source))
      .finally(() => openQuestions.delete(source));
    openQuestions.set(source, question);
    lastQuestion = question;
  }
  return question;
}

export const pageProgramPolicy: ProgramPolicy = async (source, options) => {
  if (!isProgramApproved(source) && !(await getConsent(source))) return refuseProgram(source);
  approveProgram(source);
  const [error, { loadProgram }] = await Promise.all([
    tryProgram({ source }),
    import('../../../programs/loadProgram'),
  ]);
  return error === null ? loadProgram(source, options) : failWithProgramError(error);
};
