export function findOnPath(program: string): string | undefined;
