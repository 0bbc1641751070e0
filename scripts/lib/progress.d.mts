export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}
export class Progress {
  constructor(stream: Screen, env: NodeJS.ProcessEnv);
  update(title: string, percent?: number): void;
  remove(title: string): void;
}
