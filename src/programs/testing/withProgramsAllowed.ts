/** Allows programs during one action. Test files share their modules, so the default policy has to be restored. */
import { refuseProgram, setProgramPolicy } from '../../scenario/programPolicy';
import { allowAllPrograms } from '../allowPrograms';

export async function withProgramsAllowed<T>(action: () => Promise<T>): Promise<T> {
  allowAllPrograms();
  try {
    return await action();
  } finally {
    setProgramPolicy(refuseProgram);
  }
}
