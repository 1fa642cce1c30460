# A learner goes further.
correct marta
step watch 143 kit_until 100 watch marta
step experiment 0 kit experiment marta 1
step experiment-unknown 2 kit experiment marta 99

printf '%s\n' '1: a' '2: b' '3: c' '4: a' '5: b' >quiz.txt
step quiz 1 kit quiz versions quiz.txt --json
step quiz-misplaced 2 kit quiz versions missing.txt
step survivors-before-pit 2 kit survivors

step simulate 0 kit simulate solution:rumour --nodes 5 --for 5s --json
step simulate-wrong-loss 2 kit simulate solution:rumour --loss 200%
port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
step node 143 kit_until "$port" node solution --name alone --bind "127.0.0.1:$port"
step node-wrong-size 2 kit node solution --cluster many
