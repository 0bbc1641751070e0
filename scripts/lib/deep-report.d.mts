export declare function repeatCommand(seed: number, files: readonly string[], runs: string | undefined): string;
