#include "node/cmd/commands.h"

int main(int argc, char **argv)
{
    return fc_cli_main(argc, argv, fc_commands);
}
