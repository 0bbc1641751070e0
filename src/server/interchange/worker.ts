import { parentPort } from 'node:worker_threads';
import { tasks, type InterchangeTasks } from './work';

/** A task for the thread. */
export type InterchangeRequest = {
  readonly [T in keyof InterchangeTasks]: { readonly task: T; readonly params: InterchangeTasks[T]['params'] };
}[keyof InterchangeTasks];

export type InterchangeResponse =
  { readonly result: InterchangeTasks[keyof InterchangeTasks]['result'] } | { readonly problem: string };

function answer(request: InterchangeRequest): InterchangeResponse {
  try {
    return {
      result: request.task === 'review' ? tasks.review(request.params) : tasks.compare(request.params),
    };
  } catch (error) {
    return { problem: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

parentPort?.on('message', (request: InterchangeRequest) => {
  parentPort?.postMessage(answer(request));
});
